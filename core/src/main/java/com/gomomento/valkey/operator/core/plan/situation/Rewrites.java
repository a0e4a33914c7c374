package com.gomomento.valkey.operator.core.plan.situation;

import com.gomomento.valkey.operator.core.plan.member.LiveMember;
import com.gomomento.valkey.operator.core.plan.member.Member;
import com.gomomento.valkey.operator.core.volume.AppendOnlyFile;
import com.gomomento.valkey.operator.core.volume.VolumeDirectives;

/** When a server rewrites its append-only file. It forks for that, and so needs as much memory as the source of a full sync. */
public final class Rewrites {

    private Rewrites() {}

    /** True if a member rewrites its file, or would by the server's own rule: the file has doubled, and is not small. */
    public static boolean isDue(Member member) {
        return member.appendOnlyFile()
                .filter(file -> file.rewriting()
                        || file.bytes() >= Math.max(2 * file.baseBytes(), VolumeDirectives.USUAL_REWRITE_FROM))
                .isPresent();
    }

    /** Returns how many bytes a live member's volume may hold at the end of the next rewrite, when it has the old file and the new one. */
    public static long peakBytes(LiveMember member, AppendOnlyFile file) {
        return Math.max(file.bytes(), 2 * file.baseBytes())
                + Math.min(file.bytes(), member.report().memory().usedBytes());
    }
}
