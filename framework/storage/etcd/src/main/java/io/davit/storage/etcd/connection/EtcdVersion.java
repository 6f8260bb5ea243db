package io.davit.storage.etcd.connection;

/** An etcd version. */
record EtcdVersion(int major, int minor, int patch) {

    /** @param version such as {@code 3.5.13} or {@code 3.6.0-rc.1} */
    static EtcdVersion parse(String version) {
        int[] numbers = new int[3];
        String[] parts = version.split("[.+-]", -1);
        for (int i = 0; i < numbers.length && i < parts.length && isNumber(parts[i]); i++) {
            numbers[i] = Integer.parseInt(parts[i]);
        }
        return new EtcdVersion(numbers[0], numbers[1], numbers[2]);
    }

    /**
     * Returns whether progress notifications are reliable. Older versions may send one before the events that precede
     * it.
     *
     * @see <a
     *     href="https://github.com/kubernetes/enhancements/tree/master/keps/sig-api-machinery/2340-Consistent-reads-from-cache">KEP-2340</a>,
     *     for the releases that kube-apiserver relies on
     */
    boolean hasReliableProgressNotify() {
        if (major != 3 || minor > 5) {
            return major >= 3;
        }
        return (minor == 5 && patch >= 13) || (minor == 4 && patch >= 31);
    }

    private static boolean isNumber(String part) {
        return !part.isEmpty() && part.length() < 10 && part.chars().allMatch(c -> c >= '0' && c <= '9');
    }
}
