package mount

func Arguments(folder string) []string { return []string{"run", "--volume=" + folder + ":/data"} }
