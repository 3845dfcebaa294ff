package project

// Server is the server that a project's files name for a database.
type Server struct {
	// Product is PostgreSQL, Redis or Valkey. Release is the version in the image's tag, such as 7.2; it can be empty.
	Product string
	Release string
	// Source is the image for a user: its name, or its Dockerfile.
	Source string
	// Image is how that image is made. It is nil if it cannot be made highly available, such as that of Spilo.
	Image *App
	// Base is the image, or the one that its Dockerfile starts with.
	Base string
	// Needs is what pawskind's own packages lack, such as "TimescaleDB". Vector is set for an image of pgvector.
	Needs  string
	Vector bool
	// Bundled is set for a Redis whose image has modules that its apps may not use.
	Bundled bool
	// OwnCommand is set if the Compose file replaces the image's command.
	OwnCommand bool
	// Modules are those that the project loads into Redis: each a path and its arguments.
	Modules [][]string
}

// Built returns all that is built or pulled for the stack: its apps, and the images of its servers.
func (s Stack) Built() []App {
	all := append([]App{}, s.Apps...)
	for _, db := range []*Database{s.Postgres, s.Redis} {
		if db != nil && db.Server.Image != nil {
			all = append(all, *db.Server.Image)
		}
	}
	return all
}
