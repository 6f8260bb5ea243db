package io.davit.apiserver.flowcontrol;

import java.util.Arrays;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Shuffle sharding: assigns each flow a small subset of the queues, so that a flow that fills its own queues leaves
 * most other flows at least one.
 *
 * @see <a href="https://aws.amazon.com/builders-library/workload-isolation-using-shuffle-sharding/">Shuffle
 *     sharding</a>
 */
final class ShuffleSharding {

    /** A random seed, so that clients cannot predict which flows share queues. */
    private static final long SEED = ThreadLocalRandom.current().nextLong();

    private static final long FNV_PRIME = 0x100000001b3L;

    private ShuffleSharding() {}

    /** Returns distinct queue indexes, which are stable for a given flow. */
    static int[] dealHand(String schema, String flow, int queueCount, int handSize) {
        long rest = mix(hash(hash(SEED, schema) * FNV_PRIME, flow));
        int[] hand = new int[Math.min(handSize, queueCount)];
        int[] sorted = new int[hand.length];
        for (int i = 0; i < hand.length; i++) {
            int left = queueCount - i;
            int card = (int) Long.remainderUnsigned(rest, left);
            rest = Long.divideUnsigned(rest, left);
            for (int j = 0; j < i && sorted[j] <= card; j++) {
                card++;
            }
            hand[i] = card;
            sorted[i] = card;
            Arrays.sort(sorted, 0, i + 1);
        }
        return hand;
    }

    private static long hash(long start, String text) {
        long hash = start;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * FNV_PRIME;
        }
        return hash;
    }

    private static long mix(long hash) {
        long mixed = (hash ^ (hash >>> 30)) * 0xbf58476d1ce4e5b9L;
        mixed = (mixed ^ (mixed >>> 27)) * 0x94d049bb133111ebL;
        return mixed ^ (mixed >>> 31);
    }
}
