package io.davit.network.service;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;

/**
 * The modes of kube-proxy. Rules read as the tool of each mode lists them on a node. {@value #PODS} stands for the range of pods that kube-proxy was
 * started with, which the API does not tell.
 */
public enum RuleFormat {

    /** As {@code nft list table ip kube-proxy} has them. */
    NFTABLES,

    /** As {@code iptables-save} has them. */
    IPTABLES,

    /** As {@code ipvsadm -Ln} and {@code ipset list} have them. */
    IPVS;

    public static final String PODS = "CLUSTER-CIDR";

    private static final char[] BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".toCharArray();

    public List<String> lines(PortRules port) {
        return switch (this) {
            case NFTABLES -> Nftables.lines(port);
            case IPTABLES -> Iptables.lines(port);
            case IPVS -> Ipvs.lines(port);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The first characters of the text's SHA-256 in base 32: chains have short names. */
    static String hash(String text, int length) {
        byte[] digest;
        try {
            digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JDK has SHA-256", e);
        }
        StringBuilder hash = new StringBuilder();
        for (int i = 0; i < length; i++) {
            int bit = i * 5;
            int two = ((digest[bit / 8] & 0xff) << 8) | (digest[bit / 8 + 1] & 0xff);
            hash.append(BASE32[(two >> (11 - bit % 8)) & 31]);
        }
        return hash.toString();
    }
}
