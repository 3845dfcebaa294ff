name: services
on: push
jobs:
  one:
    runs-on: ubuntu-latest
    services:
      postgres:
        image: postgres:17
        env: {POSTGRES_PASSWORD: test}
        ports: ["5432:5432"]
        options: --health-cmd pg_isready --health-interval 2s
      redis:
        image: redis:8
        ports: [6379]
    steps:
      - run: echo "${{ job.services.redis.ports['6379'] }}"
