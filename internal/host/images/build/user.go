package build

import (
	"archive/tar"
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"path"
	"slices"
	"strconv"
	"strings"
)

// resolve returns the numbers for the user of an image, such as node, 1000 or app:app.
func resolve(user, passwd, groups string) (uid, gid int, err error) {
	name, group, _ := strings.Cut(user, ":")
	if name == "" {
		return 0, 0, nil
	}
	uid, err = strconv.Atoi(name)
	for line := range strings.Lines(passwd) {
		fields := strings.Split(strings.TrimSpace(line), ":")
		if len(fields) > 3 && (fields[0] == name || fields[2] == name) {
			uid, err = strconv.Atoi(fields[2])
			gid, _ = strconv.Atoi(fields[3])
			break
		}
	}
	if err != nil && name != "root" {
		return 0, 0, fmt.Errorf("/etc/passwd has no user %s", name)
	}
	if group == "" {
		return uid, gid, nil
	}
	gid, err = resolveGroup(group, groups)
	return uid, gid, err
}

// resolveGroup returns the number of a group, which is given by its name or its number.
func resolveGroup(group, groups string) (int, error) {
	gid, err := strconv.Atoi(group)
	for line := range strings.Lines(groups) {
		if fields := strings.Split(line, ":"); len(fields) > 2 && fields[0] == group {
			gid, err = strconv.Atoi(fields[2])
		}
	}
	if err != nil {
		return 0, fmt.Errorf("/etc/group has no group %s", group)
	}
	return gid, nil
}

// resolveGroups returns the numbers of several groups.
func resolveGroups(names []string, groups string) (numbers []int64, err error) {
	for _, name := range names {
		gid, err := resolveGroup(name, groups)
		if err != nil {
			return nil, err
		}
		numbers = append(numbers, int64(gid))
	}
	return numbers, nil
}

// nginxFolders are where nginx writes temporary files. Its images do not declare them as volumes.
var nginxFolders = []string{"/run", "/var/cache/nginx", "/var/lib/nginx"}

// volumes returns the folders for data that the image declares or needs.
func (f files) volumes(ctx context.Context, c config) []string {
	folders := slices.Collect(maps.Keys(c.Config.Volumes))
	if f.read(ctx, "/etc/nginx/nginx.conf") != "" {
		folders = append(folders, nginxFolders...)
	}
	slices.Sort(folders)
	return slices.Compact(folders)
}

// ownedFolders returns the folders that must belong to the application's user: the working directory and the volumes.
func ownedFolders(workingDir string, volumes []string) []string {
	folder := path.Clean("/" + workingDir)
	if folder == "/" || slices.Contains(volumes, folder) {
		return volumes
	}
	return append([]string{folder}, volumes...)
}

// bigFile is the size from which a file keeps its owner. A changed owner means another copy of it in the image.
const bigFile = 1 << 20

// chown copies an archive with another owner. It leaves out files that the application can read but will hardly write:
// large ones and those of packages. prefix is the folder that the names are relative to.
func chown(out *tar.Writer, in io.Reader, prefix string) error {
	archive := tar.NewReader(in)
	for {
		header, err := archive.Next()
		if errors.Is(err, io.EOF) {
			return nil
		}
		if err != nil {
			return err
		}
		readable := header.Mode&0o004 != 0
		kept := header.Size > bigFile || strings.Contains(header.Name, "node_modules/")
		if header.Typeflag != tar.TypeDir && (header.Typeflag != tar.TypeReg || kept && readable) {
			continue
		}
		header.Name = strings.TrimPrefix(path.Join(prefix, header.Name), "/")
		header.Uid, header.Gid, header.Uname, header.Gname = appUser, appUser, "", ""
		if err := out.WriteHeader(header); err != nil {
			return err
		}
		if _, err := io.Copy(out, archive); err != nil {
			return err
		}
	}
}

// userLine is what programs look up in /etc/passwd, such as os.userInfo() of Node.js.
var userLine = fmt.Sprintf("app:x:%d:%d::/tmp:/bin/sh\n", appUser, appUser)

// addPasswd writes /etc/passwd with the application's user.
func addPasswd(out *tar.Writer, passwd string) error {
	if passwd != "" && !strings.HasSuffix(passwd, "\n") {
		passwd += "\n"
	}
	content := []byte(passwd + userLine)
	if err := out.WriteHeader(&tar.Header{Name: "etc/passwd", Mode: 0o644, Size: int64(len(content))}); err != nil {
		return err
	}
	_, err := out.Write(content)
	return err
}

// owned returns an archive with what must belong to the application's user: these folders, which it creates if they are
// missing, and the list of users.
func (f files) owned(ctx context.Context, folders []string, passwd string) ([]byte, error) {
	var content bytes.Buffer
	out := tar.NewWriter(&content)
	if err := addPasswd(out, passwd); err != nil {
		return nil, err
	}
	for _, folder := range folders {
		found, err := f.copy(ctx, folder, func(in io.Reader) error { return chown(out, in, path.Dir(folder)) })
		if err != nil {
			return nil, err
		}
		if found {
			continue
		}
		header := tar.Header{Typeflag: tar.TypeDir, Name: folder[1:] + "/", Mode: 0o755, Uid: appUser, Gid: appUser}
		if err := out.WriteHeader(&header); err != nil {
			return nil, err
		}
	}
	return content.Bytes(), out.Close()
}
