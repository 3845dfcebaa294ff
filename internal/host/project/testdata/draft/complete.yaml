# Settings of pawskind for this project. 'pawskind config view' shows all keys.
name: "123"
# Services, variables and passwords are read from this file at each start.
compose: compose.yaml
