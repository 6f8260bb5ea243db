package io.davit.network.service;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.List;
import java.util.Locale;

/**
 * The kube-proxy modes. Rules are rendered as each mode's tool lists them. {@value #PODS} stands for kube-proxy's
 * cluster CIDR, which the API does not expose.
 */
public enum RuleFormat {

    /** The format of {@code nft list table ip kube-proxy}. */
    NFTABLES,

    /** The format of {@code iptables-save}. */
    IPTABLES,

    /** The formats of {@code ipvsadm -Ln} and {@code ipset list}. */
    IPVS;

    public static final String PODS = "CLUSTER-CIDR";

    private static final char[] BASE32_ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567".toCharArray();

    public List<String> lines(PortRules port) {
        return switch (this) {
            case NFTABLES -> NftablesRenderer.render(port);
            case IPTABLES -> IptablesRenderer.render(port);
            case IPVS -> IpvsRenderer.render(port);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns a prefix of the string's SHA-256 hash in Base32, because chain names are limited in length. */
    static String base32HashPrefix(String text, int length) {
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
            hash.append(BASE32_ALPHABET[(two >> (11 - bit % 8)) & 31]);
        }
        return hash.toString();
    }
}
