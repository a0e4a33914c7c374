package com.gomomento.valkey.operator.harness.mover;

import static org.assertj.core.api.Assertions.assertThat;

import com.gomomento.valkey.operator.core.model.ClusterMode;
import com.gomomento.valkey.operator.harness.valkey.Eventually;
import com.gomomento.valkey.operator.mover.wire.Connection;
import com.gomomento.valkey.operator.mover.wire.Reply;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Seeded writes of all kinds on few keys, so that they meet. A server may refuse some, because it is too old for them. */
final class ImportWorkload implements AutoCloseable {
    /** The longest of the TTLs that run out during a test. */
    static final Duration SHORT_TTL = Duration.ofMillis(40);

    /** {@code @x} is a key of a type, {@code @?} one of the line's type, {@code #} a digit, {@code %} hours and {@code ~} a short TTL. */
    private static final List<String> FOR_ALL = lines("""
            SET @s v#|SET @s v# EX %|SET @s v# PX ~|SET @s v# KEEPTTL|SETEX @s % v#|SETNX @s v#|APPEND @s #|SETRANGE @s # x
            GETSET @s v#|GETDEL @s|GETEX @s EX %|GETEX @s PERSIST|MSET @s a# @s b# @s c#|MSETNX @s a# @s b#|INCR @n|INCRBYFLOAT @f 0.5
            SETBIT @b 1# 1|BITFIELD @b INCRBY u8 # 3|BITOP XOR @b @b @b|BITOP NOT @b @b|PFADD @p a# b##|PFMERGE @p @p @p|PFCOUNT @p
            RPUSH @l a# b# c#|LPUSH @l #|LPOP @l|LSET @l 0 x#|LTRIM @l 0 2#|LREM @l 1 a#|LINSERT @l BEFORE a# y|RPOPLPUSH @l @l
            LMOVE @l @l LEFT RIGHT|BLMOVE @l @l RIGHT RIGHT 0.002|BLPOP @l @l 0.002|LMPOP 2 @l @l LEFT COUNT 2|SORT @l ALPHA STORE @l
            SADD @e a# b# #|SREM @e a#|SPOP @e|SPOP @e 2|SMOVE @e @e a#|SUNIONSTORE @e @e @e|SINTERSTORE @e @e @e|SDIFFSTORE @e @e @e
            ZADD @z # a# # b#|ZINCRBY @z 0.5 a#|ZPOPMIN @z|BZPOPMAX @z 0.002|ZMPOP 2 @z @z MIN|ZREMRANGEBYSCORE @z 0 #|ZRANGESTORE @z @z 0 #
            ZUNIONSTORE @z 2 @z @z WEIGHTS 1 0.5|ZINTERSTORE @z 2 @z @e AGGREGATE MAX|ZDIFFSTORE @z 2 @z @z|GEOADD @g 1#.5 4#.5 p#
            GEOSEARCHSTORE @g @g FROMLONLAT 15 45 BYRADIUS 400 km|GEORADIUS @g 15 45 400 km STORE @g
            HSET @h a# # b# #|HDEL @h a#|HINCRBY @h n #|HINCRBYFLOAT @h f 0.5|HSETNX @h a# x
            XADD @x * f #|XADD @x MAXLEN ~~ 2# * f #|XTRIM @x MAXLEN 3#|XGROUP CREATE @x g 0 MKSTREAM|XGROUP DESTROY @x g
            XREADGROUP GROUP g c# COUNT 2 STREAMS @x >|XGROUP DELCONSUMER @x g c#
            DEL @? @? @?|UNLINK @? @?|EXPIRE @? %|PEXPIRE @? ~|PERSIST @?|RENAME @? @?|RENAMENX @? @?|COPY @? @? REPLACE|RESTORE @? @?
            MULTI;INCR @n;RPUSH @l m#;EXEC|EVAL redis.call('incr',KEYS[1]);redis.call('spop',KEYS[2]) 2 @n @e|PUBLISH news #
            SCRIPT LOAD return(#)|SET @s w# IFEQ v#|SET @s w# IFNE v#|MSETEX 2 @s a# @s b# EX %|DELEX @s IFNE v#|DELIFEQ @s v#""");

    private static final List<String> FOR_VALKEY_9 = lines("""
            HEXPIRE @h % FIELDS 2 a# b#|HPEXPIRE @h ~ FIELDS 1 a#|HPERSIST @h FIELDS 1 b#|HSETEX @h EX % FIELDS 1 a# #
            HGETEX @h EX % FIELDS 1 a#|HGETDEL @h FIELDS 1 b#|SELECT 1;SET @s other#;SADD @e #;RENAME @e @e;SELECT 0
            XAUTOCLAIM @x g c# 0 0 COUNT 2|MOVE @? 2|COPY @? @? DB 1 REPLACE""");

    private static final String TYPES = "snfbplezghx";
    private static final Pattern PLACEHOLDER = Pattern.compile("@.|#|%|~~?");

    private final ImportSide source;
    private final ClusterMode mode;
    private final List<String> templates;
    private final Random random;
    private final Set<String> succeeded = ConcurrentHashMap.newKeySet();
    private final AtomicLong done = new AtomicLong();
    private volatile String end = "";

    /** @param forValkey9 with field TTLs and other databases */
    ImportWorkload(ImportSide source, long seed, boolean forValkey9) {
        this(source, seed, forValkey9, source.isCluster() ? ClusterMode.CLUSTER : ClusterMode.STANDALONE);
    }

    /** For a source whose mode does not show, because it has one shard. */
    ImportWorkload(ImportSide source, long seed, boolean forValkey9, ClusterMode mode) {
        this.mode = mode;
        // A blocking command times out only at a server's next tick.
        source.callAll("CONFIG", "SET", "hz", "300");
        this.source = source.another();
        this.random = new Random(seed);
        this.templates = forValkey9
                ? Stream.concat(FOR_ALL.stream(), FOR_VALKEY_9.stream()).toList()
                : FOR_ALL;
        Thread.ofPlatform().daemon().start(this::run);
    }

    private static List<String> lines(String text) {
        return List.of(text.split("[|\n]", -1));
    }

    /** Returns after so many more steps. */
    void await(int steps) {
        long goal = done.get() + steps;
        Eventually.holds("the workload", Mover.LIMIT, () -> done.get() >= goal || !end.isEmpty());
        assertThat(end).isEmpty();
    }

    /** Returns the share of the kinds of write that the source has accepted. */
    double variety() {
        return (double) succeeded.size() / templates.size();
    }

    private void run() {
        try {
            while (true) {
                // Without more writes that add, most keys would be missing most of the time.
                String template = random.nextInt(3) > 0
                        ? templates.get(random.nextInt(templates.size()))
                        : templates.stream()
                                .filter(line -> line.matches("(RPUSH|[SZX]ADD|GEOADD|HSET) .*"))
                                .toList()
                                .get(random.nextInt(7));
                step(template);
                done.incrementAndGet();
                // The source must not leave the mover behind for good on a busy machine.
                LockSupport.parkNanos(200_000);
            }
        } catch (IOException e) {
            end = e.toString();
        }
    }

    private void step(String template) throws IOException {
        // Keys are left alone after a while, so that later writes don't hide a wrong result.
        long round = done.get() / 150;
        String tag = mode == ClusterMode.CLUSTER ? "{" + round + "}" : round + ":";
        char type = TYPES.charAt(random.nextInt(TYPES.length()));
        String line = PLACEHOLDER.matcher(template).replaceAll(found -> switch (found.group()) {
            case "#" -> Integer.toString(random.nextInt(10));
            case "%" -> Integer.toString(3600 * (1 + random.nextInt(9)));
            case "~" -> Long.toString(1 + random.nextLong(SHORT_TTL.toMillis()));
            case "~~" -> "~";
            case "@?" -> tag + type + random.nextInt(4);
            default -> tag + found.group().charAt(1) + random.nextInt(4);
        });
        Connection server = source.ownerOf(tag);
        Reply reply = new Reply.Nil();
        for (String command : line.split(";(?!redis)", -1)) {
            String[] words = command.split(" ", -1);
            reply = words[0].equals("RESTORE") ? restore(server, words[1], words[2]) : server.ask(words);
        }
        if (!(reply instanceof Reply.Rejected)) {
            succeeded.add(template);
        }
    }

    private static Reply restore(Connection server, String key, String from) throws IOException {
        if (!(server.call("DUMP", from) instanceof Reply.Bulk payload)) {
            return new Reply.Rejected("no key");
        }
        server.writer()
                .begin(5)
                .word("RESTORE")
                .word(key)
                .word("7200000")
                .word(payload.value())
                .word("REPLACE")
                .flush();
        return server.read();
    }

    /** A write that waits in a pause is never applied. */
    @Override
    public void close() {
        source.close();
    }
}
