namespace Aurigraph.Runs.Progress;

/// <summary>Shows a user what runs are doing while they go on.</summary>
public interface IProgressDisplay
{
    /// <summary>Starts to show the progress of something. Ends when the result is disposed. Only one thing is shown at a time.</summary>
    /// <param name="name">What is running, such as the name of a scenario.</param>
    IProgressTask Begin(string name);

    /// <summary>Shows a line of progress that stays, unless the user asked for none. Callable from any thread.</summary>
    void Say(string line);

    /// <summary>Shows a line that the user needs even without progress, such as an error. Callable from any thread.</summary>
    void Alert(string line) => Say(line);
}
