using Aurigraph.Experiment;
using Aurigraph.Rollout.Services;
using Aurigraph.Rollout.Tests.Running;

namespace Aurigraph.Rollout.Tests.Services;

public sealed class ServicePasswordsTests : IDisposable
{
    private readonly WrittenRollout _earlier = new(WithServers.Text);
    private readonly ExperimentDefinition _experiment = SampleRollout.Read(WithServers.Text).Experiment;

    private string OwnRedis => WithServers.Own($"redis: {{ at: 'r.example.org:6379', password: '{_earlier["mine"]}' }}");

    public void Dispose() => _earlier.Dispose();

    [Fact]
    public void Passwords_are_kept_and_missing_ones_are_drawn()
    {
        File.Delete(_earlier["redis.password"]);

        IReadOnlyDictionary<string, string> passwords = ServicePasswords.Of(_experiment, _earlier["."]);

        Assert.Equal(SampleRollout.Passwords["postgres"], passwords["postgres"]);
        Assert.Matches("^[0-9a-f]{64}$", passwords["redis"]);
        Assert.NotEqual(passwords["redis"], ServicePasswords.Of(_experiment, _earlier["."])["redis"]);
    }

    [Fact]
    public void A_damaged_password_is_named_without_its_content()
    {
        File.WriteAllText(_earlier["redis.password"], "hunter2");

        string message = Assert.Throws<RolloutException>(() => ServicePasswords.Of(_experiment, _earlier["."])).Message;

        Assert.Contains("redis.password does not hold a password", message, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("\n")]
    [InlineData("two\nlines")]
    public void The_password_of_an_own_server_must_be_one_line_in_a_file(string? content)
    {
        if (content is not null)
            File.WriteAllText(_earlier["mine"], content);

        Assert.StartsWith("live.redis.password: ", Assert.Throws<RolloutException>(
            () => ServicePasswords.Of(SampleRollout.Read(OwnRedis).Experiment, _earlier["."])).Message, StringComparison.Ordinal);
    }

    [Requires("docker-compose")]
    public async Task Compose_reads_the_password_of_an_own_server_as_it_is()
    {
        const string Password = """a $HOME ${X} $$ 'b' "c" #d \n \$e \""";
        await File.WriteAllTextAsync(_earlier["mine"], Password + "\n");
        using var written = new WrittenRollout(OwnRedis, ServicePasswords.Of(SampleRollout.Read(OwnRedis).Experiment, _earlier["."]));

        Assert.Contains($"AURIGRAPH_REDIS={Password}",
            (await written.PassesAsync("docker-compose", "config", "--environment")).Split('\n').Where(l => l.StartsWith('A')));
    }
}
