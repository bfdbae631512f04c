using System.Text.Json.Nodes;
using Aurigraph.Reports.Model;
using Aurigraph.Reports.Replay;
using Aurigraph.Reports.Writers;
using Aurigraph.Units;

namespace Aurigraph.Reports.Tests.Replay;

public class ReplayPageTests
{
    [Fact]
    public void The_data_has_times_from_the_start_of_the_window_and_nodes_as_lanes()
    {
        JsonNode data = JsonNode.Parse(ReplayData.Json(SampleWindow.Window))!;

        Assert.Equal("""[1000000,2,1,0,"runs for term 2"]""", data["events"]![0]!.ToJsonString());
        Assert.Equal("""[3000000,0,3,1,"receives a request",1000000,2,0,3000000]""", data["events"]![2]!.ToJsonString());
        Assert.Equal("[[1000000,3,2],[10000000,4,2]]", data["nodes"]![2]!["roles"]!.ToJsonString());
        Assert.Equal("[[-100000000,9,8]]", data["nodes"]![0]!["logs"]!.ToJsonString());
        Assert.Equal(1, (int)data["faults"]![0]![2]!);
    }

    [Fact]
    public void Text_of_events_cannot_end_the_data()
    {
        string html = HtmlWriter.Page(ReplayPage.Of(SampleWindow.Window, Caveats.None));

        Assert.DoesNotContain("<to the dead>", html, StringComparison.Ordinal);
        Assert.Contains("sends \\u003Cto the dead\\u003E", html, StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_says_that_earlier_events_found_no_room() =>
        Assert.Contains("4 events from 5\u00a0s to 5.01\u00a0s. 3 earlier events found no room",
            HtmlWriter.Page(ReplayPage.Of(SampleWindow.Window with { Omitted = 3 }, Caveats.None)), StringComparison.Ordinal);

    [Fact]
    public void Without_a_violation_the_page_has_no_button_to_go_there()
    {
        Assert.Contains("id=\"violation\"", HtmlWriter.Page(ReplayPage.Of(SampleWindow.Window, Caveats.None)), StringComparison.Ordinal);
        Assert.DoesNotContain("id=\"violation\"",
            HtmlWriter.Page(ReplayPage.Of(SampleWindow.Window with { Violations = [] }, Caveats.None)), StringComparison.Ordinal);
    }

    [Fact]
    public void A_message_from_a_node_without_a_lane_keeps_its_event()
    {
        ReplayWindow window = SampleWindow.Window with { Nodes = [.. SampleWindow.Window.Nodes.Take(1)] };

        Assert.Equal("""[3000000,0,3,1,"receives a request",1000000,-1,0,3000000]""",
            JsonNode.Parse(ReplayData.Json(window))!["events"]![2]!.ToJsonString());
    }
}
