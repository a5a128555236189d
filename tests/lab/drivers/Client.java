import com.zaxxer.hikari.HikariDataSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;

/** Writes numbered rows by pgjdbc behind HikariCP; see driverlib/clients.py. */
public class Client {
  public static void main(String[] words) throws InterruptedException {
    HikariDataSource pool = new HikariDataSource();
    pool.setJdbcUrl(words[1]);
    pool.setUsername(System.getenv("PGUSER"));
    pool.setPassword(System.getenv("PGPASSWORD"));
    pool.setMaximumPoolSize(1);
    while (System.getenv("LISTENS") != null) {
      try (Connection session = pool.getConnection()) {
        session.createStatement().execute("listen news");
        System.out.println("ok 0");
        while (true) {
          session.unwrap(org.postgresql.PGConnection.class).getNotifications(0);
        }
      } catch (SQLException error) {
        System.out.println("no " + error.getSQLState());
      }
      Thread.sleep(600);
    }
    boolean inTransactions = System.getenv("IN_TRANSACTIONS") != null;
    for (int number = 1;; ++number) {
      try (Connection session = pool.getConnection();
           PreparedStatement row =
               session.prepareStatement("insert into written values (?, ?) returning ballast(client)")) {
        row.setString(1, words[0]);
        row.setInt(2, number);
        session.setAutoCommit(!inTransactions);
        row.execute();
        if (inTransactions) {
          session.createStatement().execute("select pg_sleep(0.05)");
          session.commit();
        }
        System.out.println("ok " + number);
      } catch (SQLException error) {
        System.out.println("no " + error.getSQLState());
      }
      Thread.sleep(100);
    }
  }
}
