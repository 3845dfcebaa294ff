package collect

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// rig is a collector with a folder of logs and a server that keeps what it takes.
type rig struct {
	*Collector
	t     *testing.T
	now   time.Time
	down  bool
	taken []map[string]string
	// starts counts the restarts of the server.
	starts int
}

func newRig(t *testing.T) *rig {
	root := t.TempDir()
	r := &rig{t: t, now: time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)}
	server := httptest.NewServer(http.HandlerFunc(r.take))
	t.Cleanup(server.Close)
	r.Collector = &Collector{
		Pods: filepath.Join(root, "pods"), Folder: filepath.Join(root, "held"), Search: server.URL,
		Identity: func(_, pod string) (string, string) { return strings.Split(pod, "-")[0], "primary" },
		Now:      func() time.Time { return r.now },
	}
	return r
}

func (r *rig) take(w http.ResponseWriter, request *http.Request) {
	if request.URL.Path == "/metrics" {
		_, _ = fmt.Fprintf(w, "vm_app_uptime_seconds 7\nvm_app_start_timestamp %d\n", 1797714000+r.starts)
		return
	}
	if r.down {
		http.Error(w, "no space left", http.StatusServiceUnavailable)
		return
	}
	for lines := bufio.NewScanner(request.Body); lines.Scan(); {
		row := map[string]string{}
		if err := json.Unmarshal(lines.Bytes(), &row); err != nil {
			http.Error(w, err.Error(), http.StatusBadRequest)
			return
		}
		r.taken = append(r.taken, row)
	}
}

const backend = "paws_backend-1_uid/app/0.log"

// write appends entries, such as "F text", to a log.
func (r *rig) write(log string, entries ...string) {
	path := filepath.Join(r.Pods, log)
	require.NoError(r.t, os.MkdirAll(filepath.Dir(path), 0o755))
	file, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o644)
	require.NoError(r.t, err)
	for _, entry := range entries {
		_, err := fmt.Fprintf(file, "%s stdout %s\n", r.now.Format(time.RFC3339Nano), entry)
		require.NoError(r.t, err)
	}
	require.NoError(r.t, file.Close())
}

// pass lets time go by, so that the newest message is complete, holds the logs and runs a round.
func (r *rig) pass() error {
	r.now = r.now.Add(2 * retryAfter)
	require.NoError(r.t, hold(r.Pods, r.Folder))
	return r.round(r.t.Context())
}

// settle runs rounds until everything that was sent counts as stored.
func (r *rig) settle() {
	for end := r.now.Add(2 * storedAfter); r.now.Before(end); {
		require.NoError(r.t, r.pass())
	}
}

// messages returns the messages that were sent, without the marks of started containers.
func (r *rig) messages() []string {
	var list []string
	for _, row := range r.taken {
		if row["event"] == "" {
			list = append(list, row["_msg"])
		}
	}
	return list
}

func TestCollector_SendsEachLineOnce(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first", "F second")
	require.NoError(t, r.pass())
	require.NoError(t, r.pass())
	r.write(backend, "F third")
	require.NoError(t, r.pass())
	require.Equal(t, []string{"first", "second", "third"}, r.messages())
	require.Equal(t, map[string]string{
		"_time": "2026-12-19T21:00:00Z", "_msg": "first",
		"namespace": "paws", "service": "backend", "pod": "backend-1", "container": "app", "role": "primary",
	}, r.taken[1])
}

func TestCollector_JoinsPartsOfLongLines(t *testing.T) {
	r := newRig(t)
	r.write(backend, "P one ", "P two ")
	require.NoError(t, r.pass())
	require.Empty(t, r.messages(), "the line has not ended")
	r.write(backend, "F three")
	require.NoError(t, r.pass())
	require.Equal(t, []string{"one two three"}, r.messages())
}

// The kubelet renames a log that has become too long, and deletes the logs of deleted pods.
func TestCollector_ReadsRotatedAndDeletedLogs(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first")
	require.NoError(t, r.pass())
	r.write(backend, "F before the rotation")
	path := filepath.Join(r.Pods, backend)
	require.NoError(t, os.Rename(path, path+".20261219-210000"))
	r.write(backend, "F after the rotation")
	require.NoError(t, hold(r.Pods, r.Folder))
	r.write(backend, "F before the deletion", "P in the middle of")
	require.NoError(t, os.RemoveAll(filepath.Dir(path)))
	require.NoError(t, r.pass())
	require.Equal(t, []string{
		"first", "before the rotation", "after the rotation", "before the deletion", "in the middle of",
	}, r.messages())
	r.settle()
	left, err := held(r.Folder)
	require.NoError(t, err)
	require.Empty(t, left, "sent logs of deleted pods must not use the disk")
}

// A killed container runtime leaves half an entry. The log must not stay on the disk because of it.
func TestCollector_ReleasesATruncatedLog(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first")
	path := filepath.Join(r.Pods, backend)
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(path, append(content, "2026-12-19T21:0"...), 0o644))
	require.NoError(t, r.pass())
	require.NoError(t, os.RemoveAll(r.Pods))
	require.NoError(t, r.pass())
	r.settle()
	require.Equal(t, []string{"first"}, r.messages())
	left, err := held(r.Folder)
	require.NoError(t, err)
	require.Empty(t, left)
}

func TestCollector_KeepsLinesWhileTheSearchIsDown(t *testing.T) {
	r := newRig(t)
	r.down = true
	r.write(backend, "F first")
	require.ErrorContains(t, r.pass(), "no space left")
	require.NoError(t, os.RemoveAll(r.Pods))
	r.down = false
	again := &Collector{Pods: r.Pods, Folder: r.Folder, Search: r.Search, Identity: r.Identity, Now: r.Now}
	r.Collector = again // the agent was restarted, too
	require.NoError(t, r.pass())
	require.Equal(t, []string{"first"}, r.messages())
}

// VictoriaLogs answers while the lines are only in its memory.
func TestCollector_SendsAgainWhatAKilledSearchHasNotStored(t *testing.T) {
	for _, agentToo := range []bool{false, true} {
		r := newRig(t)
		r.write(backend, "F on the disk")
		require.NoError(t, r.pass())
		r.settle()
		onDisk := len(r.taken)
		r.write(backend, "F in the memory")
		r.write("paws_short-1_uid/app/0.log", "F of a deleted pod")
		require.NoError(t, hold(r.Pods, r.Folder))
		require.NoError(t, os.RemoveAll(filepath.Join(r.Pods, "paws_short-1_uid")))
		require.NoError(t, r.pass())
		require.NoError(t, r.pass())
		require.Len(t, r.messages(), 3)

		r.taken, r.starts = r.taken[:onDisk], 1
		if agentToo {
			r.Collector = &Collector{Pods: r.Pods, Folder: r.Folder, Search: r.Search, Identity: r.Identity, Now: r.Now}
		}
		r.settle()
		require.Equal(t, []string{"on the disk", "in the memory", "of a deleted pod"}, r.messages())
	}
}

// A request that fails says nothing of the process. Only a new one gets lines again.
func TestCollector_SendsNothingAgainToTheSameProcess(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first")
	require.NoError(t, r.pass())
	r.down = true
	r.write(backend, "F second")
	require.Error(t, r.pass())
	r.down = false
	r.settle()
	require.Equal(t, []string{"first", "second"}, r.messages())
}

// The address of a killed VictoriaLogs answers nothing for a while. A pod that lives and goes meanwhile keeps its
// lines.
func TestCollector_HoldsLogsWhileTheSearchHangs(t *testing.T) {
	r := newRig(t)
	asked, answer := make(chan struct{}), make(chan struct{})
	var first sync.Once
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, request *http.Request) {
		first.Do(func() { close(asked); <-answer })
		r.take(w, request)
	}))
	t.Cleanup(server.Close)
	r.Search = server.URL
	r.write(backend, "F first")
	now := r.now
	r.Now = func() time.Time { now = now.Add(storedAfter); return now }

	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error)
	go func() { ended <- r.Start(ctx) }()
	<-asked
	r.write("paws_short-1_uid/app/0.log", "F all that it said")
	require.Eventually(t, func() bool {
		links, _ := filepath.Glob(filepath.Join(r.Folder, "paws_short-1_*"))
		return len(links) == 1
	}, 10*time.Second, 10*time.Millisecond)
	require.NoError(t, os.RemoveAll(filepath.Join(r.Pods, "paws_short-1_uid")))
	close(answer)
	require.Eventually(t, func() bool {
		links, _ := filepath.Glob(filepath.Join(r.Folder, "paws_short-1_*"))
		return len(links) == 0
	}, 10*time.Second, 10*time.Millisecond, "the log is sent and released")
	stop()
	require.NoError(t, <-ended)
	require.Equal(t, []string{"first", "all that it said"}, r.messages())
}

func TestCollector_SaysWhatItDropped(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first")
	require.NoError(t, r.load())
	require.NoError(t, hold(r.Pods, r.Folder))
	files, err := held(r.Folder)
	require.NoError(t, err)
	files[0].ended, files[0].size = true, maxBacklog+(3<<20)
	kept, err := r.limit(files)
	require.NoError(t, err)
	require.Empty(t, kept)
	require.NoError(t, r.flush(t.Context()))
	require.Equal(t, "LinesDropped", r.taken[0]["event"])
	require.Contains(t, r.taken[0]["_msg"], "515 MB of this log were dropped")
}

func TestCollector_MarksStarts(t *testing.T) {
	r := newRig(t)
	r.write(backend, "F first")
	require.NoError(t, r.pass())
	r.write("paws_backend-1_uid/app/1.log", "F again")
	require.NoError(t, r.pass())
	var marks []string
	for _, row := range r.taken {
		if row["event"] != "" {
			marks = append(marks, row["event"]+": "+row["_msg"])
		}
	}
	require.Equal(t, []string{
		"Started: backend-1 started",
		"Restarted: container app of backend-1 was restarted (1 since the pod started)",
	}, marks)
}

// A line without an end must not hold back the lines of the other stream for ever.
func TestRecords_GivesUpAnUnfinishedLine(t *testing.T) {
	now := time.Date(2026, 12, 19, 21, 0, 0, 0, time.UTC)
	stamp := now.Format(time.RFC3339Nano)
	piece := []byte(stamp + " stdout P open\n" + strings.Repeat(stamp+" stderr F flood\n", pieceSize/20))[:pieceSize]
	found, taken := records(piece, false, now.Add(time.Minute))
	require.NotEmpty(t, found)
	require.Greater(t, taken, pieceSize/2)
}
