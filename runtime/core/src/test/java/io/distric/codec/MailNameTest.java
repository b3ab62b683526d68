package io.distric.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.InetAddress;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MailNameTest {

  @ParameterizedTest
  @CsvSource({
    "shop.example.com, true",
    "1a.example, true",
    "[192.0.2.1], true",
    "[IPv6:2001:db8::1], true",
    "vm, false",
    "192.0.2.1, false",
    "[192.0.2.256], false",
    "[2001:db8::1], false",
    "my_host.example.com, false",
    "shop-.example.com, false",
    "shop.example.com., false",
    "'shop.example.com\nRSET', false"
  })
  void shouldAcceptOnlyFullNamesAndAddressesInBrackets(String name, boolean isValid) {
    assertEquals(isValid, MailName.isValid(name));
  }

  @ParameterizedTest
  @CsvSource({"192.0.2.1, [192.0.2.1]", "fe80::1%1, [IPv6:fe80:0:0:0:0:0:0:1]"})
  void shouldWriteAnAddressInBrackets(String address, String name) {
    assertEquals(name, MailName.of(InetAddress.ofLiteral(address)));
  }
}
