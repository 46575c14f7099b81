import java.io.*;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.*;
import java.util.Map;
import java.util.concurrent.*;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.ZooKeeperMain;
import org.apache.zookeeper.server.*;

/**
 * Plays sessions from standard input in the real zkCli, each against a new server on 127.0.0.1. An empty line ends a
 * session. For each command it writes the watcher's output, \u0001, the command's output, and \u0002.
 */
public class Driver {
  /** By thread, the older first: after `connect`, the closed client and the new one print at the same time. */
  static final Map<Long, StringBuffer> events = new ConcurrentSkipListMap<>();
  static final StringBuffer answer = new StringBuffer();

  /** Loaded only after System.out is replaced, because its commands keep the stream. */
  static class Cli extends ZooKeeperMain {
    Cli(int port) throws Exception {
      super(new String[] {"-server", "127.0.0.1:" + port});
    }

    /** Executes a command, and waits until the watchers have printed everything that it caused. */
    void run(String line) throws Exception {
      ZooKeeper before = zk;
      boolean wasAlive = isAlive();
      executeLine(line);
      // Closing a closed client only waits for its threads.
      if (zk != before && !before.getState().isAlive()) before.close(10_000);
      settle(wasAlive);
    }

    void settle(boolean wasAlive) throws Exception {
      if (isAlive()) {
        CountDownLatch done = new CountDownLatch(1);
        zk.exists("/zookeeper", false, (code, path, context, stat) -> done.countDown(), null);
        done.await(10, TimeUnit.SECONDS);
      }
      for (int i = 0; i < 2000 && wasAlive && !isAlive() && !hasEnded(); i++) Thread.sleep(5);
    }

    boolean isAlive() {
      return zk.getState().isAlive();
    }

    void close() throws Exception {
      zk.close(10_000);
    }
  }

  static String eventText() {
    return String.join("", events.values());
  }

  static boolean hasEnded() {
    return eventText().matches("(?s).*state:(Closed|AuthFailed).*\n");
  }

  public static void main(String[] args) throws IOException {
    PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out), true, "UTF-8");
    Thread main = Thread.currentThread();
    PrintStream capture = new PrintStream(new OutputStream() {
      public void write(int b) {}

      public void write(byte[] bytes, int from, int length) {
        String text = new String(bytes, from, length, StandardCharsets.UTF_8);
        Thread thread = Thread.currentThread();
        if (thread == main) answer.append(text);
        else if (thread.getName().endsWith("EventThread"))
          events.computeIfAbsent(thread.getId(), id -> new StringBuffer()).append(text);
      }
    }, true, "UTF-8");
    System.setOut(capture);
    System.setErr(capture);
    out.print(org.apache.zookeeper.Version.getFullVersion() + "\u0002");
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    try {
      for (String line = in.readLine(); line != null; line = in.readLine()) play(line, in, out);
    } catch (Exception error) {
      error.printStackTrace(new PrintStream(new FileOutputStream(FileDescriptor.err), true));
    }
    System.exit(0);
  }

  static void play(String first, BufferedReader in, PrintStream out) throws Exception {
    File folder = Files.createTempDirectory(Paths.get("."), "data").toFile();
    ServerCnxnFactory server = ServerCnxnFactory.createFactory(new InetSocketAddress("127.0.0.1", 0), 10);
    server.startup(new ZooKeeperServer(folder, folder, 2000));
    Cli cli = new Cli(server.getLocalPort());
    cli.settle(false);
    for (String line = first; !line.isEmpty(); line = in.readLine()) {
      events.clear();
      answer.setLength(0);
      cli.run(line);
      out.print(eventText() + "\u0001" + answer + "\u0002");
    }
    cli.close();
    server.shutdown();
  }
}
