import java.nio.file.*;
import java.util.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.hadoop.io.Text;
import org.apache.spark.SparkConf;
import org.apache.spark.api.java.*;
import org.apache.spark.scheduler.*;
import scala.Tuple2;

/** Prints Spark's and Hadoop's answers. Arguments: a file of lines of words, and a file of words to partition. */
public class Record {
  static final AtomicInteger stages = new AtomicInteger(), tasks = new AtomicInteger(), reads = new AtomicInteger();

  static void report(JavaSparkContext spark, boolean cache, String action, long total) throws Exception {
    spark.sc().listenerBus().waitUntilEmpty();
    System.out.println("job\t" + cache + "\t" + action + "\t" + stages.getAndSet(0) + "\t" + tasks.getAndSet(0) + "\t" + reads.getAndSet(0) + "\t" + total);
  }

  static long sum(List<Tuple2<String, Integer>> rows) {
    return rows.stream().mapToLong(row -> row._2).sum();
  }

  public static void main(String[] args) throws Exception {
    var hadoop = new org.apache.hadoop.mapreduce.lib.partition.HashPartitioner<Text, Text>();
    for (String word : Files.readAllLines(Path.of(args[1]))) {
      String line = "word\t" + word;
      for (int parts : new int[] {3, 7, 1000})
        line += "\t" + hadoop.getPartition(new Text(word), null, parts) + "\t" + new org.apache.spark.HashPartitioner(parts).getPartition(word) + "\t" + Math.floorMod(Arrays.deepHashCode(new Object[] {word}), parts);
      System.out.println(line);
    }
    var spark = new JavaSparkContext(new SparkConf().setMaster("local[1]").setAppName("record").set("spark.ui.enabled", "false")
        .set("spark.driver.bindAddress", "127.0.0.1").set("spark.driver.host", "127.0.0.1"));
    System.out.println("version\t" + spark.version());
    spark.sc().addSparkListener(new SparkListener() {
      @Override public void onStageCompleted(SparkListenerStageCompleted event) { stages.incrementAndGet(); }
      @Override public void onTaskEnd(SparkListenerTaskEnd event) { tasks.incrementAndGet(); }
    });
    for (boolean cache : new boolean[] {false, true}) {
      JavaRDD<String> words = spark.parallelize(Files.readAllLines(Path.of(args[0])), 18)
          .mapPartitions(lines -> { reads.incrementAndGet(); return lines; })
          .flatMap(line -> Arrays.asList(line.split(" ")).iterator());
      if (cache) words.cache();
      var counts = words.mapToPair(word -> new Tuple2<>(word, 1)).reduceByKey(Integer::sum, 3);
      report(spark, cache, "count", words.count());
      report(spark, cache, "count", words.count());
      report(spark, cache, "collect", sum(counts.collect()));
      report(spark, cache, "collect", sum(counts.collect()));
      report(spark, cache, "top", counts.mapToPair(Tuple2::swap).sortByKey(false, 1).keys().collect().stream().mapToLong(n -> n).sum());
      if (cache) for (var row : counts.sortByKey(true, 1).collect()) System.out.println("count\t" + row._1 + "\t" + row._2);
    }
    spark.stop();
  }
}
