package io.davit.admission.migration;

/** Signals that no ValidatingAdmissionPolicy would have the meaning of the original. */
final class NotConvertibleException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    NotConvertibleException(String reason) {
        super(reason, null, false, false);
    }
}
