package io.paws360.backend.cache;

import io.lettuce.core.SetArgs;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.stereotype.Component;

/**
 * Answers of the API, kept in Redis for five minutes or until the data changes
 * (NFR-PERF-003). Without Redis everything works, from the database.
 */
@Component
public class AnswerCache {

    /** Where an answer came from. */
    public enum Source { HIT, MISS, BYPASS }

    /** An answer and where it came from. */
    public record Answer(String body, Source source) {}

    private static final Logger log = LoggerFactory.getLogger(AnswerCache.class);
    private static final Duration TIME_TO_LIVE = Duration.ofMinutes(5);

    private final Redis redis;
    private final MeterRegistry metrics;
    /** The last change of each endpoint's data: whether Redis has been told. A missing endpoint counts as changed. */
    private final Map<String, AtomicBoolean> changes = new ConcurrentHashMap<>();

    AnswerCache(Redis redis, MeterRegistry metrics) {
        this.redis = redis;
        this.metrics = metrics;
    }

    /** Returns the kept answer, else a fresh one, which is kept. */
    public Answer get(String endpoint, Map<String, String> params, Supplier<String> fresh) {
        Answer answer = lookUp(endpoint, params, fresh);
        metrics.counter("cache.gets", "cache", endpoint, "result", answer.source().name().toLowerCase()).increment();
        return answer;
    }

    /** Makes all kept answers of the endpoint stale after a change, and keeps a fresh one (write-through). */
    public void update(String endpoint, Map<String, String> params, Supplier<String> fresh) {
        invalidate(endpoint);
        try {
            keep(currentKey(endpoint, params), fresh.get());
        } catch (RedisUnavailable | RuntimeException e) {
            // The change itself succeeded, so its request must not fail. The next reader makes the answer.
            log.info("The answer of {} is not kept after a change: {}", endpoint, e.getMessage());
        }
    }

    /** Makes all kept answers of the endpoint stale before this process uses them again. */
    void invalidate(String endpoint) {
        changes.remove(endpoint);
    }

    /** Makes the kept answers of all endpoints stale before this process uses them again. */
    public void invalidateAll() {
        changes.clear();
    }

    private Answer lookUp(String endpoint, Map<String, String> params, Supplier<String> fresh) {
        String key;
        try {
            key = currentKey(endpoint, params);
            String kept = redis.run(r -> r.get(key));
            if (kept != null) {
                return new Answer(kept, Source.HIT);
            }
        } catch (RedisUnavailable e) {
            return new Answer(fresh.get(), Source.BYPASS);
        }
        String body = fresh.get();
        try {
            keep(key, body);
        } catch (RedisUnavailable e) {
            // The next reader makes it again.
        }
        return new Answer(body, Source.MISS);
    }

    private void keep(String key, String body) throws RedisUnavailable {
        redis.run(r -> r.set(key, body, SetArgs.Builder.ex(TIME_TO_LIVE)));
    }

    /**
     * Returns the key of an answer. It has to be read before the data: an answer
     * made of older data is then kept under a key that is no longer used.
     */
    private String currentKey(String endpoint, Map<String, String> params) throws RedisUnavailable {
        AtomicBoolean told = changes.computeIfAbsent(endpoint, name -> new AtomicBoolean());
        if (!told.get()) {
            // A random generation, not a counter: a failover that loses one
            // change must not give its number to the next.
            redis.run(r -> r.set(CacheKey.generationOf(endpoint), UUID.randomUUID().toString()));
            told.set(true);
        }
        String generation = redis.run(r -> r.get(CacheKey.generationOf(endpoint)));
        return CacheKey.of(endpoint, generation == null ? "" : generation, params);
    }
}
