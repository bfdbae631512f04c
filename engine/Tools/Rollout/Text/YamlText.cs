using System.Text.RegularExpressions;
using YamlDotNet.Core;
using YamlDotNet.Core.Events;
using YamlDotNet.Serialization;
using YamlDotNet.Serialization.EventEmitters;
using YamlDotNet.Serialization.NamingConventions;

namespace Aurigraph.Rollout.Text;

/// <summary>Writes records as YAML, with their properties in the order of declaration, except those that are null or empty. Every reader
/// of YAML 1.1 or 1.2 reads each text as that text: never as a number, a truth value or a time.</summary>
internal static partial class YamlText
{
    /// <summary>A file for Compose, where a single dollar sign would begin a variable.</summary>
    public static string ForCompose(object document, params IEnumerable<string> comments) =>
        Comments(comments) + Write(document, UnderscoredNamingConvention.Instance, dollar: "$$");

    /// <summary>A file for Prometheus.</summary>
    public static string ForPrometheus(object document, params IEnumerable<string> comments) =>
        Comments(comments) + Write(document, UnderscoredNamingConvention.Instance, dollar: "$");

    /// <summary>Sections of a scenario.</summary>
    public static string ForScenario(object document) => Write(document, CamelCaseNamingConvention.Instance, dollar: "$");

    private static string Comments(IEnumerable<string> lines) => string.Concat(lines.Select(line => $"# {QuotedText.OneLine(line)}\n"));

    private static string Write(object document, INamingConvention keys, string dollar) => new SerializerBuilder()
        .WithNamingConvention(keys)
        .ConfigureDefaultValuesHandling(DefaultValuesHandling.OmitNull | DefaultValuesHandling.OmitEmptyCollections)
        .WithEventEmitter(next => new Styles(next, dollar))
        .DisableAliases()
        .WithIndentedSequences()
        .WithNewLine("\n")
        .Build()
        .Serialize(document);

    /// <summary>What needs no quotes: a name that is not a keyword of YAML 1.1, or a whole number of bytes or seconds.</summary>
    [GeneratedRegex(@"^(?!(y|n|yes|no|on|off|true|false|null)\z)([a-z][a-z0-9_./-]*|[1-9][0-9]*[bs])\z",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture, Timeout.Infinite)]
    private static partial Regex Plain();

    private sealed class Styles(IEventEmitter next, string dollar) : ChainedEventEmitter(next)
    {
        public override void Emit(ScalarEventInfo eventInfo, IEmitter emitter)
        {
            if (eventInfo.Source.Value is not string text)
            {
                base.Emit(eventInfo, emitter);
                return;
            }
            ScalarStyle style = Plain().IsMatch(text) ? ScalarStyle.Plain : ScalarStyle.DoubleQuoted;
            emitter.Emit(new Scalar(AnchorName.Empty, TagName.Empty, text.Replace("$", dollar, StringComparison.Ordinal), style,
                isPlainImplicit: true, isQuotedImplicit: true));
        }

        public override void Emit(SequenceStartEventInfo eventInfo, IEmitter emitter)
        {
            if (eventInfo.Source.Value is IOneLine)
                eventInfo.Style = SequenceStyle.Flow;
            base.Emit(eventInfo, emitter);
        }

        public override void Emit(MappingStartEventInfo eventInfo, IEmitter emitter)
        {
            if (eventInfo.Source.Value is IOneLine)
                eventInfo.Style = MappingStyle.Flow;
            base.Emit(eventInfo, emitter);
        }
    }
}
