backend:
  path: test/apps/backend
  port: 8080
  hostPort: 8080
  health: /actuator/health
  readiness: /health/ready
  startup: /api/courses
  liveness: /health/live
  metrics: /actuator/prometheus
  drill: /api/courses
  secrets: [JWT_SECRET, SESSION_SECRET]
  dependsOn: [postgres, redis]
  memory: 2Gi
frontend:
  path: test/apps/frontend
  port: 3000
  hostPort: 3000
  env: {BACKEND_URL: "http://backend:8080"}
  health: /health
  readiness: /health/ready
  liveness: /health/live
  cpu: 500m
  memory: 512Mi
