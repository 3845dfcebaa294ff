package redis

import (
	"fmt"

	"github.com/paws360/pawskind/api/v1alpha1"
)

// FailoverObstacle returns why no replica would take over if the master failed now, or "" if one would.
func FailoverObstacle(spec v1alpha1.RedisSpec, facts Facts) string {
	announced, _ := announcedMaster(facts)
	ready, tilted := 0, 0
	for _, s := range facts.Sentinels {
		switch {
		case s.Err != "" || s.Master != announced || s.Quorum != "":
		case s.Tilted:
			tilted++
		default:
			ready++
		}
	}
	if majority := int(spec.Sentinels)/2 + 1; ready < max(majority, int(spec.Quorum)) {
		if tilted > 0 {
			return fmt.Sprintf("%d Sentinels check all servers again after a gap in their time", tilted)
		}
		return fmt.Sprintf("%d of %d Sentinels agree on the Redis master", ready, spec.Sentinels)
	}
	for _, s := range facts.Servers {
		if s.Err == "" && s.Role == "slave" && s.LinkUp && !s.Syncing && memberOf(s.MasterHost) == memberOf(announced) {
			return ""
		}
	}
	return "no replica of Redis is connected to the master"
}
