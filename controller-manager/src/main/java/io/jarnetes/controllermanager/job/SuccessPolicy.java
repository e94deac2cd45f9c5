package io.jarnetes.controllermanager.job;

import io.jarnetes.kubemodel.parts.SuccessRule;
import java.util.List;
import java.util.SortedSet;
import org.jspecify.annotations.Nullable;

/** spec.successPolicy: when an indexed Job has done enough to end. */
final class SuccessPolicy {

    private SuccessPolicy() {}

    /**
     * @return a text about the rule that is met; null for none
     */
    static @Nullable String met(
            List<SuccessRule> rules, int completions, SortedSet<Integer> succeeded) {
        int index = 0;
        for (SuccessRule rule : rules) {
            if (!succeeded.isEmpty() && met(rule, succeeded, completions)) {
                return "Matched rules at index " + index;
            }
            index++;
        }
        return null;
    }

    private static boolean met(SuccessRule rule, SortedSet<Integer> succeeded, int completions) {
        Long count = rule.succeededCount();
        if (!rule.namesIndexes()) {
            return count != null && succeeded.size() >= count;
        }
        long wanted = 0;
        long both = 0;
        for (CompletedIndexes.Range range :
                CompletedIndexes.ranges(rule.succeededIndexes(), completions)) {
            wanted += range.end() - range.first();
            both += succeeded.subSet(range.first(), range.end()).size();
        }
        return wanted > 0 && (both == wanted || count != null && both >= count);
    }
}
