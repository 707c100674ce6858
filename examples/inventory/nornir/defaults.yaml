port: 22
data: {role: leaf}
