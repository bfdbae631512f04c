using Aurigraph.Rollout.Tests.Running;
using Aurigraph.Rollout.Text;
using YamlDotNet.Core;
using YamlDotNet.RepresentationModel;

namespace Aurigraph.Rollout.Tests.Text;

public sealed class YamlTextTests
{
    [Theory]
    [InlineData("no", "Off", "y", "NULL", "~")]
    [InlineData("1e3", "22:22", "0o17", "0x1f", "0b1", "1_000", ".inf", "2026-03-01")]
    [InlineData("$HOME", "${A:-b}", "$$", "it's \"so\"", "back\\slash", "a: b", "a #b", "*a", "&a", "<<", "[a]", "{a}", "a,b", "- a")]
    [InlineData(" a ", "a\n", "a\nb: c", "a\tb", "a\u2028b", "\ufeffa", "z\u00fcrich \ud83d\ude00")]
    public void Text_that_could_be_read_as_something_else_is_quoted_and_only_compose_doubles_its_dollars(params string[] texts)
    {
        foreach (string text in texts)
        {
            Sample sample = new(text, [text], new Pairs { ["key"] = text });
            AssertQuoted(text, YamlText.ForScenario(sample));
            AssertQuoted(text.Replace("$", "$$", StringComparison.Ordinal), YamlText.ForCompose(sample, $"about {text}"));
        }
    }

    private static void AssertQuoted(string expected, string written)
    {
        YamlStream yaml = [];
        yaml.Load(new StringReader(written));
        YamlNode root = yaml.Documents.Single().RootNode;

        Assert.Equal(["alone", "listed", "mapped"], root.Keys());
        Assert.All([root["alone"], root["listed"][0], root["mapped"]["key"]],
            node => Assert.Equal((expected, ScalarStyle.DoubleQuoted), (((YamlScalarNode)node).Value, ((YamlScalarNode)node).Style)));
    }

    private sealed record Sample(string Alone, Words Listed, Pairs Mapped);
}
