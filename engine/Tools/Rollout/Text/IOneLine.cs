using System.Collections.ObjectModel;

namespace Aurigraph.Rollout.Text;

/// <summary>A list or mapping that <see cref="YamlText"/> writes on one line.</summary>
internal interface IOneLine;

/// <summary>A list of texts on one line.</summary>
internal sealed class Words : Collection<string>, IOneLine;

/// <summary>A mapping of texts on one line, in the order in which they were added.</summary>
internal sealed class Pairs() : OrderedDictionary<string, string>(StringComparer.Ordinal), IOneLine;
