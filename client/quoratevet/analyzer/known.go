package analyzer

import (
	"go/ast"
	"go/types"
	"regexp"
	"strings"
)

// kind is a way in which a replay can differ.
type kind struct{ Does, Cure string }

const intoStep = "do that inside flow.Do, and use the step's result"

var (
	clock       = kind{"reads the clock", "do that inside flow.Do, or use r.Now()"}
	timer       = kind{"waits for the clock", "use flow.Sleep or flow.After"}
	random      = kind{"is random", intoStep}
	environment = kind{"reads the environment", intoStep}
	shared      = kind{"can change between replays", "read it inside flow.Do, and use the step's result"}
	inputOutput = kind{"does I/O", intoStep}
	likelyIO    = kind{"takes a context, so it is taken for I/O", intoStep}
)

func names(pattern string) *regexp.Regexp { return regexp.MustCompile("^(?:" + pattern + ")$") }

// known has functions by their [fullName], and variables of packages. The first match counts.
var known = []struct {
	kind
	*regexp.Regexp
}{
	{kind{}, names(`os\.(Is\w+|NewSyscallError|Expand|SameFile)|math/rand(/v2)?\.New\w*|flag\.NewFlagSet`)},
	{clock, names(`time\.(Now|Since|Until)|.*/timestamppb\.Now`)},
	{timer, names(`time\.(Sleep|After|AfterFunc|Tick|NewTimer|NewTicker)`)},
	{random, names(`math/rand(/v2)?\.\w+|crypto/rand\.\w+|hash/maphash\.MakeSeed|` + module + `/actor/fleet\.NewID`)},
	{random, names(`(.*[/.])?uuid(/v\d+)?\.New(String|Random|UUID|V[1467])?|.*/(ulid(/v2)?\.Make|xid\.New|ksuid\.New(Random)?)`)},
	{environment, names(`os\.(Get\w+|LookupEnv|Environ|ExpandEnv|Hostname|Executable|Args|(User\w+|Temp)Dir)|os/user\.(Current|Lookup\w*)`)},
	{environment, names(`flag\.\w+|runtime\.(NumCPU|NumGoroutine|GOMAXPROCS)|github.com/spf13/viper\.(Viper\.)?(Get\w*|IsSet)`)},
	{inputOutput, names(`os\.(\w+|(File|Root|Process)\.\w+)|os/exec\.(LookPath|Cmd\.(Run|Start|Wait|Output|CombinedOutput))|fmt\.Scan\w*`)},
	{inputOutput, names(`io/ioutil\.(ReadFile|ReadDir|WriteFile|Temp\w+)|path/filepath\.(Walk|WalkDir|Glob|Abs|EvalSymlinks)`)},
	{inputOutput, names(`net\.((Dialer\.|Resolver\.)?(Dial|Listen|Lookup|Resolve)\w*|Conn\.(Read|Write))|net/smtp\.(SendMail|Dial)`)},
	{inputOutput, names(`net/http\.(Client\.)?(Do|Get|Head|Post|PostForm)|database/sql\.(DB|Conn|Tx|Stmt)\.\w+`)},
}

// stateful has the methods that depend on what others have done with their receiver.
var stateful = []struct {
	kind
	*regexp.Regexp
}{
	{random, names(`math/rand(/v2)?\.Rand\.\w+`)},
	{shared, names(`sync/atomic\.(\w+\.)?(Load|Add|Swap|CompareAndSwap)\w*|sync\.Map\.(Load\w*|Range)`)},
}

var (
	loggers = names(`(.*/)?(log|slog|logger|logging|logr|logrus|klog|glog|zap|zerolog)(/v\d+)?\..*|.*Logger\.\w+|fmt\.Print\w*|testing\.\w+\.(Log|Error|Fatal)f?`)
	// Functions that only take something out of a context.
	contextReaders = names(`.*(FromContext|FromCtx|\.Ctx|\.Value)`)
	flagSetters    = names(`(.*/p)?flag\.(FlagSet\.)?\w*VarP?`)
	goroutines     = names(`sync\.WaitGroup\.Go|.*/errgroup\.Group\.(Try)?Go`)
	// Functions that return the contents of a map, and those that keep the order of their first argument.
	mapReaders   = names(`(golang.org/x/exp/)?maps\.(All|Keys|Values)|github.com/samber/lo\.(Keys|Values|Entries|MapToSlice)|reflect\.Value\.MapKeys`)
	orderKeepers = names(`slices\.(All|Values|Backward|Collect|Clone|Chunk|Concat|Compact\w*|Delete\w*|AppendSeq)|` + flowPath + `\.All`)
	sorters      = names(`sort\..*|.*\.\w*[sS]ort\w*`)
	// Functions that write through their pointer arguments, and methods that change their receiver.
	decoders = names(`.*\.(Unmarshal\w*|Decode\w*|[FS]?[sS]can(f|ln)?)|fmt\.Fprint\w*|errors\.As|sync/atomic\.(Store|Add|Swap|CompareAndSwap)\w+`)
	setters  = names(`(strings\.Builder|bytes\.Buffer)\.(Write\w*|Reset)|(sync/atomic\.\w+|sync\.Map)\.(Store|Add|Swap|CompareAndSwap|Delete)`)
)

func (c *checker) isLogging(call *ast.CallExpr) bool {
	name := fullName(c.resolve(call.Fun).object)
	if strings.HasPrefix(name, "fmt.Fprint") || strings.HasPrefix(name, "os.File.Write") {
		for _, arg := range c.arguments(call) {
			if v := c.variable(arg); isGlobal(v) && v.Pkg().Path() == "os" && v.Name() != "Stdin" {
				return true
			}
		}
	}
	return loggers.MatchString(name) && !c.usesRun(call)
}

func isGlobal(v *types.Var) bool { return v != nil && v.Pkg() != nil && v.Parent() == v.Pkg().Scope() }

func kindOf(name string) kind {
	for _, k := range known {
		if k.MatchString(name) {
			return k.kind
		}
	}
	return kind{}
}
