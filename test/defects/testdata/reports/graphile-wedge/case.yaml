source: https://github.com/graphile/worker/issues/592
library: graphile-worker 0.16.6
report: >-
  A worker that cannot record a job's outcome ends itself and is not replaced, and when all have gone the runner
  neither works nor settles its promise.
trigger: >-
  PostgreSQL is unreachable at the moment when the workers want to release their running jobs.
worker: ["node", "app.js", "worker"]
# The drill misses the reported defect, because a fault ends only the one or two of eight workers that are busy.
# The app fails for the job that one of them leaves locked.
finds: stuck locked-job
