services:
  frontend:
    ports: !override ["3001:3000"]
    privileged: false
