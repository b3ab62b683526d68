package io.distric.storage;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.DataFormatException;
import java.util.zip.Inflater;
import java.util.zip.ZipInputStream;

/** Finds a text in files and tables, also if it is packed. */
record MarkSearch(String mark) {

  private static final int ZLIB = 0x78;

  /** Returns the files below a folder that have the mark. No process may change them. */
  List<Path> files(Path folder) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> all = Files.walk(folder)) {
      for (Path file : all.filter(Files::isRegularFile).toList()) {
        if (isIn(Files.readAllBytes(file))) {
          found.add(folder.relativize(file));
        }
      }
    }
    return found;
  }

  boolean isIn(byte[] bytes) throws IOException {
    if (new String(bytes, ISO_8859_1).contains(mark)) {
      return true;
    }
    try (ZipInputStream zip = new ZipInputStream(new ByteArrayInputStream(bytes))) {
      while (zip.getNextEntry() != null) {
        if (isIn(zip.readAllBytes())) {
          return true;
        }
      }
    }
    byte[] unpacked = new byte[1 << 20];
    for (int at = 0; at + 1 < bytes.length; at++) {
      // The first two bytes of a zlib stream are a multiple of 31.
      if (bytes[at] == ZLIB && (ZLIB << 8 | bytes[at + 1] & 0xff) % 31 == 0) {
        try (Inflater inflater = new Inflater()) {
          inflater.setInput(bytes, at, bytes.length - at);
          if (new String(unpacked, 0, inflater.inflate(unpacked), ISO_8859_1).contains(mark)) {
            return true;
          }
        } catch (DataFormatException _) {
          // The two bytes were part of something else.
        }
      }
    }
    return false;
  }

  /** Returns the tables of a PostgreSQL database that have the mark. */
  List<String> tables(Connection database) throws SQLException {
    String hex = HexFormat.of().formatHex(mark.getBytes(ISO_8859_1));
    List<String> found = new ArrayList<>();
    for (String table :
        texts(database, "select tablename from pg_tables where schemaname = 'public'")) {
      if (texts(database, "select t::text from " + table + " t").stream()
          .anyMatch(row -> row.contains(mark) || row.contains(hex))) {
        found.add(table);
      }
    }
    return found;
  }

  private static List<String> texts(Connection database, String query) throws SQLException {
    List<String> texts = new ArrayList<>();
    try (Statement statement = database.createStatement();
        ResultSet rows = statement.executeQuery(query)) {
      while (rows.next()) {
        texts.add(rows.getString(1));
      }
    }
    return texts;
  }
}
