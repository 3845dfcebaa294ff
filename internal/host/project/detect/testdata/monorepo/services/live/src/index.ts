const port = 3002
serve({ fetch: app.fetch, port })
