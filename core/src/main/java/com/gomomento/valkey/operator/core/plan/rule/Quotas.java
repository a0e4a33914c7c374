package com.gomomento.valkey.operator.core.plan.rule;

import com.gomomento.valkey.operator.core.plan.Ledger;
import java.util.regex.Pattern;

/** Recognizes the refusals of a ResourceQuota, which the API server tells only in words. */
public final class Quotas {

    private static final Pattern OF_POD =
            Pattern.compile("exceeded quota(?!.*(persistentvolumeclaims|requests\\.storage))");

    private static final Pattern OF_ANY_SIZE =
            Pattern.compile("exceeded quota.*(pods|persistentvolumeclaims|storage)=");

    /** This many refusals in a row take 7 s. By then a quota has noticed that an old pod is gone, and the API server's throttling is over. */
    private static final int LASTING = 4;

    private Quotas() {}

    /** True if a pod has been refused so often that waiting will not help. */
    public static boolean lasts(Ledger.Refusal refusal) {
        return refusal.times() >= LASTING;
    }

    /** True if a quota has refused a pod. The refusal of a claim does not count, because deleting a pod makes no room for a claim. */
    public static boolean lackRoomForPod(Ledger.Refusal refusal) {
        return OF_POD.matcher(refusal.reason()).find();
    }

    /** True if a quota has refused the claim of a new pod. */
    public static boolean lackRoomForClaim(Ledger.Refusal refusal) {
        return refusal.reason().contains("exceeded quota") && !lackRoomForPod(refusal);
    }

    /** True if the quota that has refused a pod also counts pods that have ended. */
    public static boolean countEndedPods(Ledger.Refusal refusal) {
        return refusal.reason().contains("count/pods");
    }

    /** True if a quota has refused something other than CPU or memory, so that a smaller pod would be refused, too. */
    static boolean refuseAnySize(Ledger.Refusal refusal) {
        return OF_ANY_SIZE.matcher(refusal.reason()).find();
    }
}
