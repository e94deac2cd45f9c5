package io.jarnetes.backup.salvage;

import java.util.function.IntBinaryOperator;
import java.util.function.IntPredicate;

/** Sorts and searches ints with a comparator. The JDK would need to box them. */
final class Ids {
    private Ids() {}

    /** A stable merge sort, which takes linear time for what is sorted already. */
    static int[] sort(int[] ids, IntBinaryOperator order, Progress progress) {
        sort(ids, 0, ids.length, new int[ids.length / 2], order, progress);
        return ids;
    }

    private static void sort(
            int[] ids, int from, int to, int[] spare, IntBinaryOperator order, Progress progress) {
        int half = (to - from) / 2;
        if (half == 0) {
            return;
        }
        int right = from + half;
        sort(ids, from, right, spare, order, progress);
        sort(ids, right, to, spare, order, progress);
        if (half > 64) {
            progress.reached(to, ids.length);
        }
        if (order.applyAsInt(ids[right - 1], ids[right]) > 0) {
            System.arraycopy(ids, from, spare, 0, half);
            for (int left = 0, at = from; left < half; at++) {
                boolean fromRight = right < to && order.applyAsInt(spare[left], ids[right]) > 0;
                ids[at] = fromRight ? ids[right++] : spare[left++];
            }
        }
    }

    /**
     * A binary search for the first number for which the test holds; {@code to} if it holds for
     * none.
     */
    static int first(int from, int to, IntPredicate test) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (test.test(middle)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
