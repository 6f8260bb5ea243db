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
     * @param all the sum of the shares of all levels
     */
    static SeatLimits of(PriorityLevelSpec level, int seats, long all) {
        int nominal = all == 0 ? 0 : (int) Math.ceilDiv((long) seats * level.shares(), all);
        return new SeatLimits(
                nominal,
                nominal - percentOf(nominal, level.lendable()),
                nominal + borrowableSeats(nominal, level.borrowing(), seats));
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
     * @param needs the smoothed demand of each level
     */
    static int[] allocate(List<SeatLimits> shares, int[] peaks, double[] needs) {
        int seats = shares.stream().mapToInt(SeatLimits::nominal).sum();
        double low = 0;
        double high = seats + 1.0;
        for (int i = 0; i < 50; i++) {
            double middle = (low + high) / 2;
            if (totalSeatsAt(shares, peaks, needs, middle) < seats) {
                low = middle;
            } else {
                high = middle;
            }
        }
        int[] divided = new int[shares.size()];
        for (int i = 0; i < divided.length; i++) {
            divided[i] = (int) Math.round(shares.get(i).seatsAt(high, peaks[i], needs[i]));
        }
        return divided;
    }

    private static double totalSeatsAt(List<SeatLimits> shares, int[] peaks, double[] needs, double multiple) {
        double sum = 0;
        for (int i = 0; i < shares.size(); i++) {
            sum += shares.get(i).seatsAt(multiple, peaks[i], needs[i]);
        }
        return sum;
    }

    private double seatsAt(double multiple, int peak, double need) {
        int floor = Math.max(min, Math.min(nominal, peak));
        // a level without demand gets the leftover seats
        double desired = multiple * Math.max(Math.max(need, floor), 0.001);
        return Math.clamp(desired, floor, Math.max(floor, max));
    }
}
