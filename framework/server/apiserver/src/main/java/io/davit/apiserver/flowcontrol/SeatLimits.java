package io.davit.apiserver.flowcontrol;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The nominal, minimum and maximum concurrency limits of a priority level.
 *
 * @see <a href="https://kubernetes.io/docs/concepts/cluster-administration/flow-control/#seat-borrowing">Seat
 *     borrowing</a>
 */
record SeatLimits(int nominal, int min, int max) {

    /**
     * @param totalShares the sum of the shares of all levels
     */
    static SeatLimits of(PriorityLevelSpec level, int seats, long totalShares) {
        int nominal =
                totalShares == 0 ? 0 : (int) Math.ceilDiv((long) seats * level.nominalConcurrencyShares(), totalShares);
        return new SeatLimits(
                nominal,
                nominal - percentOf(nominal, level.lendablePercent()),
                nominal + borrowableSeats(nominal, level.borrowingLimitPercent(), seats));
    }

    private static int borrowableSeats(int nominal, @Nullable Integer limit, int seats) {
        return limit == null ? seats : percentOf(nominal, limit);
    }

    private static int percentOf(int seats, int percent) {
        return Math.round(seats * percent / 100f);
    }

    /**
     * Redistributes the seats among all levels according to demand.
     *
     * <p>Each level gets at least its peak demand, up to its nominal limit. Beyond that, all levels get the same
     * multiple of their demand, within their limits. The total is monotonic in that multiple, so it is found by
     * bisection.
     *
     * @param peaks the recent peak demand of each level
     * @param demands the smoothed demand of each level
     */
    static int[] allocate(List<SeatLimits> limits, int[] peaks, double[] demands) {
        int seats = limits.stream().mapToInt(SeatLimits::nominal).sum();
        double low = 0;
        double high = seats + 1.0;
        for (int i = 0; i < 50; i++) {
            double middle = (low + high) / 2;
            if (totalFairShareSeats(limits, peaks, demands, middle) < seats) {
                low = middle;
            } else {
                high = middle;
            }
        }
        int[] allocation = new int[limits.size()];
        for (int i = 0; i < allocation.length; i++) {
            allocation[i] = (int) Math.round(limits.get(i).fairShareSeats(high, peaks[i], demands[i]));
        }
        return allocation;
    }

    private static double totalFairShareSeats(
            List<SeatLimits> limits, int[] peaks, double[] demands, double fairProportion) {
        double sum = 0;
        for (int i = 0; i < limits.size(); i++) {
            sum += limits.get(i).fairShareSeats(fairProportion, peaks[i], demands[i]);
        }
        return sum;
    }

    private double fairShareSeats(double fairProportion, int peak, double demand) {
        int floor = Math.max(min, Math.min(nominal, peak));
        // a level without demand gets the leftover seats
        double desired = fairProportion * Math.max(Math.max(demand, floor), 0.001);
        return Math.clamp(desired, floor, Math.max(floor, max));
    }
}
