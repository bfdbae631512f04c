using Aurigraph.Checkers.Linearizability;
using Aurigraph.Checkers.Linearizability.Histories;

namespace Aurigraph.Checkers.Tests.Linearizability.Histories;

/// <summary>An operation is written <c>FUNCTION VALUE</c>, with <c>&gt;</c> before the value of its completion if that differs.</summary>
public sealed class KeyedValuesTests
{
    // Key x is set to 4 and then to 5, key y to 9, and x is read. The answer is ?.
    [Theory]
    [InlineData("write [\"x\" 4]|cas [\"x\" 4 5]|write [\"y\" 9]|read [\"x\" nil]>[\"x\" ?]")]
    [InlineData("write [:x 4]|cas [:x [4 5]]|write [:y 9]|read [:x nil]>[:x ?]")]
    [InlineData("cas [1 nil 4]|cas [1 [4 5]]|write [2 9]|read nil>[1 ?]")]
    [InlineData("write [:x 4]|cas [:x 4 5]|write [:y 9]|read nil>[:z nil]|read :x>[:x ?]")]
    [InlineData("write [:x 4]|cas [:x 4 5]>nil|write [:y 9]|read [:x nil]>?")]
    [InlineData("write [[0 1] 4]|cas [[0 1] [4 5]]|write [[0 2] 9]|read [[0 1] nil]>[[0 1] ?]")]
    [InlineData("write {:key 1 :value 4}|cas {:key 1 :value [4 5]}|write {:key 2 :value 9}|read {:key 1 :value nil}>{:key 1 :value ?}")]
    [InlineData("write 4 :key :x|cas [4 5] :key :x|write 9 :key :y|read nil :key :x>? :key :x")]
    [InlineData("write [:x 4] :key :x|cas [:x 4 5] :key :x|write [:y 9] :key :y|read [:x nil] :key :x>[:x ?] :key :x")]
    [InlineData("write [:x 4] :key nil|cas [:x [4 5]] :key nil|write [:y 9] :key nil|read [:x nil] :key nil>[:x ?] :key nil")]
    [InlineData("put [:x 4]|put [:x 5]|put [:y 9]|get nil>[:x ?]")]
    [InlineData("put [:x 4]|cas [:x 4 5]|put [:y 9]|get [:x nil]>[:x ?]")]
    public void Each_way_to_state_keys_gives_the_same_verdicts(string operations)
    {
        Assert.Equal(Verdict.Linearizable, Judged(operations.Replace('?', '5')));
        Assert.Equal(Verdict.NotLinearizable, Judged(operations.Replace('?', '4')));
    }

    [Theory]
    [InlineData("cas [nil [1 2]]|cas [[1 2] [3 4]]|read nil>[3 4]")]
    [InlineData("write [1 2]|write [1 3]|read nil>[1 3]")]
    [InlineData("add [1 2]|add [3 4]|read nil>[[3 4] [1 2]]")]
    [InlineData("add [1 2]|add [3 4]|read nil>[1 #{2}]")]
    [InlineData("txn [[:w 1 2] [:w 3 4]]|txn [[:r 1 nil] [:r 3 nil]]>[[:r 1 2] [:r 3 4]]")]
    public void Pairs_that_have_only_one_meaning_need_no_option(string operations) =>
        Assert.Equal(Verdict.Linearizable, Judged(operations));

    [Theory]
    [InlineData("write [1 2]|write [3 4]|read nil>[1 2]", "pass --keys values or --keys none")]
    [InlineData("write [:x 4]|cas [4 5]|read [:x nil]>[:x 5]", "`cas [4 5]` has no key, but `read [:x nil]` in line 5")]
    [InlineData("write 4|cas [:x 4 5]", "`write 4` has no key")]
    [InlineData("write 4 :key :x|write 5", "give every invocation its :key")]
    [InlineData("write [:x 4]|read :x>4", "seems to have only a key")]
    [InlineData("write {:x 4}|write {:y 5}|read nil>{:x 4}", "or a map in a single register")]
    [InlineData("write [1 4]|read [\"1\" nil]>[\"1\" 4]", "spell them alike")]
    [InlineData("write 4 :k 1", "call it :key")]
    [InlineData("cas [:x 4 5]>[:y 4 5]", "make function, key and value of the two events equal")]
    public void Keys_that_can_be_read_in_two_ways_are_refused(string operations, string told) =>
        Assert.Contains(told, Assert.Single(HistoryReader.Read(Events(operations)).Errors).Message, StringComparison.Ordinal);

    private static Verdict Judged(string operations)
    {
        HistoryReading reading = HistoryReader.Read(Events(operations));
        Assert.Empty(reading.Errors);
        return reading.History!.Check(SearchBudget.Default).Verdict;
    }

    private static string Events(string operations) => string.Join('\n', operations.Split('|').Select(operation =>
    {
        string[] parts = operation.Split(' ', 2);
        string[] values = parts[1].Split('>');
        return $"{{:process 0 :type :invoke :f :{parts[0]} :value {values[0]}}}\n" +
            $"{{:process 0 :type :ok :f :{parts[0]} :value {values[^1]}}}";
    }));
}
