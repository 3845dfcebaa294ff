worker: [node, app.js, worker]
