package io.davit.hpa.trigger;

/**
 * A bean that provides the values of the triggers whose {@code custom.type} is its {@linkplain #type type}.
 *
 * <p>It is called concurrently, on virtual threads, and is interrupted when the trigger times out.
 */
public interface TriggerSource {

    /** Returns the name by which triggers select this source, such as {@code sqs}. */
    String type();

    /**
     * Returns the current value.
     *
     * @throws Exception if the value is unavailable; the message appears in the Autoscaler's status and Events
     */
    double read(TriggerRequest request) throws Exception;
}
