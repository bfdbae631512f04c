using System.Text;

namespace Aurigraph.Scenarios.Compose;

/// <summary>Replaces the variables in one text. The value of a secret is masked here, so that no later step can show it.</summary>
internal sealed class Interpolation
{
    private readonly string _text;
    private readonly Func<string, string?> _variables;
    private readonly ComposeBudget _budget;
    private readonly ComposePlace _at;
    private readonly StringBuilder _result = new();
    private int _next;
    private string? _unset;
    private string? _problem;

    private Interpolation(string text, Func<string, string?> variables, ComposeBudget budget, ComposePlace at) =>
        (_text, _variables, _budget, _at) = (text, variables, budget, at);

    /// <summary>The value that a text stands for.</summary>
    /// <exception cref="ComposeException">It exceeds a limit.</exception>
    public static ComposeNode Of(string text, Func<string, string?> variables, ComposeBudget budget, ComposePlace at)
    {
        if (!text.Contains('$'))
            return new(at) { Text = text, Size = ComposeBudget.SizeOf(text) };
        Interpolation reader = new(text, variables, budget, at);
        reader.Copy(0, isUsed: true);
        string result = reader._result.ToString();
        return new(at) { Text = result, Size = ComposeBudget.SizeOf(result), Unset = reader._unset, Problem = reader._problem };
    }

    /// <summary>Reads to the end, or within a variable to its closing brace.</summary>
    private void Copy(int depth, bool isUsed)
    {
        if (depth > ComposeBudget.DepthMax)
            throw _at.Error("", $"variables are nested deeper than the limit of {ComposeBudget.DepthMax}; write the value out");
        int open = 0;
        while (_next < _text.Length)
        {
            char c = _text[_next++];
            open += c == '{' ? 1 : c == '}' ? -1 : 0;
            if (depth > 0 && open < 0)
                return;
            if (c == '$' && Take('{'))
                Braced(depth, isUsed);
            else if (c == '$' && !Take('$') && Name() is { Length: > 0 } name)
                Put(name, isUsed);
            else if (isUsed)
                _result.Append(c);
        }
        if (depth > 0)
            _problem ??= "a `${` is not closed; add `}`, or write `$$` for a dollar sign";
    }

    private void Braced(int depth, bool isUsed)
    {
        string name = Name();
        if (name.Length > 0 && Take('}'))
        {
            Put(name, isUsed);
            return;
        }
        bool needsText = Take(':');
        char form = Take('-') ? '-' : Take('+') ? '+' : Take('?') ? '?' : ' ';
        if (name.Length == 0 || form == ' ')
        {
            _problem ??= "a variable such as `${NAME}` or `${NAME:-default}` was expected; write `$$` for a dollar sign";
            return;
        }
        bool isSet = _variables(name) is { } value && (value.Length > 0 || !needsText);
        if (isSet && form != '+')
            Put(name, isUsed);
        if (!isSet && form == '?' && isUsed)
            _problem ??= $"the variable {name} is required and has no value; set it in the environment or in `.env`";
        Copy(depth + 1, isUsed && (isSet ? form == '+' : form == '-'));
    }

    private void Put(string name, bool isUsed)
    {
        if (!isUsed)
            return;
        if (_variables(name) is not { } value)
        {
            _unset ??= name;
            return;
        }
        _budget.Spend(ComposeBudget.SizeOf(value), _at);
        _result.Append(value.Length > 0 && SecretName.Matches(name) ? "***" : value);
    }

    private string Name()
    {
        int start = _next;
        while (_next < _text.Length && _text[_next] is var c && (c == '_' || char.IsAsciiLetter(c) || (_next > start && char.IsDigit(c))))
            _next++;
        return _text[start.._next];
    }

    private bool Take(char expected)
    {
        bool isThere = _next < _text.Length && _text[_next] == expected;
        _next += isThere ? 1 : 0;
        return isThere;
    }
}
