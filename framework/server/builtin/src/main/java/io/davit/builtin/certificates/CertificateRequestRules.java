package io.davit.builtin.certificates;

import io.davit.model.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/** Validates {@code spec.request}, a Base64-encoded PEM certificate request. */
final class CertificateRequestRules {

    private static final String CSR_PEM_TYPE = "CERTIFICATE REQUEST";

    private CertificateRequestRules() {}

    static String findCsrError(String request) {
        String pem = decodeBase64(request);
        String type = firstPemBlockType(pem);
        if (!type.equals(CSR_PEM_TYPE)) {
            return "PEM block type must be CERTIFICATE REQUEST";
        }
        byte[] der = decodePemBlock(pem, type);
        return isDerSequence(der) ? "" : "asn1: structure error: a certificate request is a sequence";
    }

    /** Returns the DER bytes of the request; empty if there are none. */
    static byte[] toDer(String request) {
        String pem = decodeBase64(request);
        return firstPemBlockType(pem).equals(CSR_PEM_TYPE) ? decodePemBlock(pem, CSR_PEM_TYPE) : new byte[0];
    }

    static String findCertificateError(String certificate) {
        String pem = decodeBase64(certificate);
        String type = firstPemBlockType(pem);
        if (type.isEmpty()) {
            return "must contain at least one CERTIFICATE PEM block";
        }
        return type.equals("CERTIFICATE") ? "" : "only CERTIFICATE PEM blocks are allowed, found " + Json.quote(type);
    }

    private static String decodeBase64(String bytes) {
        return new String(Base64.getDecoder().decode(bytes), StandardCharsets.UTF_8);
    }

    /** Returns the type of the first PEM block; empty if there is none. */
    private static String firstPemBlockType(String pem) {
        int start = pem.indexOf("-----BEGIN ");
        int end = start < 0 ? -1 : pem.indexOf("-----", start + 11);
        if (end < 0) {
            return "";
        }
        String type = pem.substring(start + 11, end);
        return pem.indexOf("-----END " + type + "-----", end) < 0 ? "" : type;
    }

    private static byte[] decodePemBlock(String pem, String type) {
        String head = "-----BEGIN " + type + "-----";
        int from = pem.indexOf(head) + head.length();
        String body = pem.substring(from, pem.indexOf("-----END " + type, from));
        return Base64.getMimeDecoder().decode(body);
    }

    private static boolean isDerSequence(byte[] der) {
        return der.length > 1 && der[0] == 0x30;
    }
}
