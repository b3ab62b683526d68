package io.distric.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class PemFileTest {

  @ParameterizedTest
  @ValueSource(strings = {"RSA", "EC"})
  void shouldReadAKeyInTheOlderFormatOfOpenSsl(String algorithm) throws Exception {
    // given
    KeyPair pair = pair(algorithm);
    byte[] key =
        PrivateKeyInfo.getInstance(pair.getPrivate().getEncoded()).getPrivateKey().getOctets();
    String text =
        PemFile.text("EC PARAMETERS", new byte[3]) + PemFile.text(algorithm + " PRIVATE KEY", key);

    // then
    assertEquals(pair.getPrivate(), PemFile.of("key", text).privateKey(pair.getPublic()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"\r\n", "\n  ", " ", ""})
  void shouldReadAKeyWithOtherLineEnds(String end) throws Exception {
    // given
    KeyPair pair = pair("EC");
    String text = PemFile.text("PRIVATE KEY", pair.getPrivate().getEncoded()).replace("\n", end);

    // then
    assertEquals(pair.getPrivate(), PemFile.of("key", text).privateKey(pair.getPublic()));
  }

  @ParameterizedTest
  @CsvSource({
    "ENCRYPTED PRIVATE KEY, AAAA, is encrypted",
    "EC PRIVATE KEY, Proc-Type: 4~~AAAA, is encrypted",
    "EC PRIVATE KEY, AAAA, is not the EC key",
    "EC PRIVATE KEY, '', is not the EC key",
    "PRIVATE KEY, A?A, is damaged",
    "PUBLIC KEY, AAAA, contains no private key"
  })
  void shouldSayWhyAKeyCannotBeUsed(String type, String content, String cause) {
    // given
    String text = "-----BEGIN %s-----~%s~-----END %s-----".formatted(type, content, type);
    PemFile file = PemFile.of("key", text.replace('~', '\n'));

    // when
    IOException refusal =
        assertThrows(IOException.class, () -> file.privateKey(pair("EC").getPublic()));

    // then
    assertTrue(refusal.getMessage().contains(cause), refusal.getMessage());
  }

  private static KeyPair pair(String algorithm) throws GeneralSecurityException {
    KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
    generator.initialize(algorithm.equals("RSA") ? 1024 : 256);
    return generator.generateKeyPair();
  }
}
