compose: compose.yaml
ports: {postgres: 15536, redis: 16483}
