// Cancels a query by pgjdbc; see ../test_cancel.py.
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.Scanner;

public class Cancel {
  public static void main(String[] words) throws SQLException {
    var set = System.getenv();
    var url = "jdbc:postgresql://" + set.get("PGHOST") + ":" + set.get("PGPORT") + "/" + set.get("PGDATABASE");
    var statement = DriverManager.getConnection(url, set.get("PGUSER"), set.get("PGPASSWORD")).createStatement();
    new Thread(() -> {
      new Scanner(System.in).nextLine();
      try {
        statement.cancel();
      } catch (SQLException error) {
        System.out.println(error);
      }
    }).start();
    try {
      statement.execute("SELECT pg_sleep(60)");
    } catch (SQLException error) {
      System.out.println(error.getSQLState());
    }
  }
}
